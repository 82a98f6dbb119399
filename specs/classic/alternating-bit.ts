/**
 * Alternating bit: values are transferred one at a time over two channels that lose messages.
 *
 * Source: Bartlett, Scantlebury and Wilkinson, "A note on reliable full-duplex transmission over half-duplex
 * links", CACM 12(5), 1969; AlternatingBit in Lamport, "Specifying Systems", 2002, chapter 14.
 * Abstracted away: time (an unacknowledged value may be sent again at any moment) and where values come from.
 * Network: one FIFO channel in each direction. A channel may lose any number of messages, but never duplicates one.
 * Bounds: a state with more than maxQueue messages in one channel is not explored further.
 *
 * ReceivedIsSent: while the sender waits for an acknowledgment, a receiver that has the sender's bit also has the
 * sender's value.
 * AcknowledgedIsReceived: when the sender learns that its value was received, the receiver holds that value.
 * SentIsReceived: every sent value eventually arrives, if both ends keep resending and not every message is lost.
 */
import { anyOf, defineSpec, integer, type ModelValue, type OrderedId } from "dscheck";
import { Record } from "immutable";

type End = OrderedId<"ends">;
type Data = ModelValue<"data">;
type Bit = 0 | 1;

interface SenderFields {
  bit: Bit;
  /** The bit of the last acknowledgment received. It equals `bit` once the current value is acknowledged. */
  acked: Bit;
  sent: Data | null;
}

const Sender = Record<SenderFields>({ bit: 0, acked: 0, sent: null }, "Sender");

interface ReceiverFields {
  bit: Bit;
  received: Data | null;
}

const Receiver = Record<ReceiverFields>({ bit: 0, received: null }, "Receiver");

interface DataMessage {
  readonly type: "data";
  readonly from: End;
  readonly to: End;
  readonly bit: Bit;
  readonly data: Data | null;
}

interface AckMessage {
  readonly type: "ack";
  readonly from: End;
  readonly to: End;
  readonly bit: Bit;
}

export default defineSpec({
  name: "alternating-bit",
  summary: "the alternating bit protocol over channels that lose messages",
  source: "Lamport: Specifying Systems, 2002, chapter 14 (AlternatingBit)",
  parameters: {
    values: integer({ default: 2, min: 1, max: 5, meaning: "number of distinct values to send" }),
    maxQueue: integer({ default: 2, min: 1, max: 10, meaning: "maximum number of messages in one channel" }),
  },
  model(m, p) {
    const data = m.scalarset("data", p.values);
    const ends = m.orderedIds("ends", 2);
    const [S, R] = [ends.members[0]!, ends.members[1]!];
    const other = (end: End): End => (end === S ? R : S);

    // Both ends agree on a bit; the values before the first transfer are arbitrary.
    const sender = m.cell("sender", anyOf(data.map((sent) => Sender({ sent }))));
    const receiver = m.cell("receiver", anyOf(data.map((received) => Receiver({ received }))));
    m.initial((s) =>
      ([0, 1] as const).map((bit) =>
        s
          .update(sender, (self) => self.merge({ bit, acked: bit }))
          .update(receiver, (self) => self.set("bit", bit)),
      ),
    );
    const net = m.network<DataMessage | AckMessage>("net", ends, { kind: "fifo" });

    // Once its last value is acknowledged, the sender picks a new value, flips its bit and sends both.
    m.action("SendNewValue", { d: data }, (s, { d }) => {
      const self = s.get(sender);
      if (self.acked !== self.bit) return;
      const bit = self.bit === 0 ? 1 : 0;
      return s
        .set(sender, self.merge({ bit, sent: d }))
        .send(net, { type: "data", from: S, to: R, bit, data: d });
    });

    // The sender resends its value while it waits for an acknowledgment.
    m.action("Resend", {}, (s) => {
      const self = s.get(sender);
      if (self.acked === self.bit) return;
      return s.send(net, { type: "data", from: S, to: R, bit: self.bit, data: self.sent });
    });

    // The receiver stores the next value and its bit, whether they are new or not.
    m.receive("ReceiveValue", net, "data", (s, message) =>
      s.set(receiver, Receiver({ bit: message.bit, received: message.data })),
    );

    // The receiver acknowledges the bit it saw last; it may do so at any time.
    m.action("SendAck", {}, (s) => s.send(net, { type: "ack", from: R, to: S, bit: s.get(receiver).bit }));

    // The sender receives the next acknowledgment, which may be for an earlier value.
    m.receive("ReceiveAck", net, "ack", (s, message) =>
      s.update(sender, (self) => self.set("acked", message.bit)),
    );

    // Any one message of either channel is lost.
    m.action(
      "Lose",
      { from: ends },
      { position: (s, { from }) => s.channel(net, from, other(from)).keys() },
      (s, { from, position }) => {
        const to = other(from);
        const kept = s.channel(net, from, to).delete(position);
        return s.clear(net, from, to).send(net, ...kept);
      },
      { fault: true },
    );

    m.constraint(
      "QueuesWithinBound",
      (s) => s.channel(net, S, R).size <= p.maxQueue && s.channel(net, R, S).size <= p.maxQueue,
    );

    m.invariant(
      "ReceivedIsSent",
      (s) => {
        const { bit, acked, sent } = s.get(sender);
        return acked === bit || s.get(receiver).bit !== bit || s.get(receiver).received === sent;
      },
      {
        meaning: "if the sender awaits an ack but the receiver has the same bit, the receiver has the value",
        premise: (s) =>
          s.get(sender).acked !== s.get(sender).bit && s.get(receiver).bit === s.get(sender).bit,
      },
    );
    m.stepProperty(
      "AcknowledgedIsReceived",
      (before, after) => {
        const waited = before.get(sender).acked !== before.get(sender).bit;
        const { bit, acked, sent } = after.get(sender);
        return !waited || acked !== bit || after.get(receiver).received === sent;
      },
      { meaning: "when the sender gets the ack for its value, the receiver has that value" },
    );
    m.fair("weak", ["Resend", "SendAck"]);
    m.fair("strong", "ReceiveValue", { per: "action" });
    m.fair("strong", "ReceiveAck", { per: "action" });
    m.leadsTo(
      "SentIsReceived",
      { d: data },
      (s, { d }) => s.get(sender).sent === d && s.get(sender).acked !== s.get(sender).bit,
      (s, { d }) => s.get(receiver).received === d,
      { meaning: "every value that is sent is eventually received" },
    );
    m.reachable("Resent", (s) => s.channel(net, S, R).size >= 2, {
      meaning: "the sender resends a value while the first copy is in flight",
    });

    m.limit("maxQueue", p.maxQueue);
    m.simplifies({
      "no duplicates": "A channel never duplicates a message, unless --faults allows it.",
    });
  },
});
