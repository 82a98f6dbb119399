//! The form in which dscheck carries and shows the library's messages and entries.

use json::{object, JsonValue};
use protobuf::Message as _;
use raft::eraftpb::{Entry, EntryType, Message};

pub fn encode(message: &Message) -> JsonValue {
    let bytes = message.write_to_bytes().unwrap();
    let wire: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
    let mut fields = object! {
        "to": message.get_to(),
        "type": format!("{:?}", message.get_msg_type()),
        "term": message.get_term(),
    };
    // Traces are easier to read without the fields that a message does not use.
    for (name, value) in [
        ("index", message.get_index()),
        ("logTerm", message.get_log_term()),
        ("commit", message.get_commit()),
        ("snapshot", message.get_snapshot().get_metadata().get_index()),
        ("read", number_in(message.get_context()).unwrap_or(0)),
    ] {
        if value != 0 {
            fields[name] = value.into();
        }
    }
    if !message.get_entries().is_empty() {
        fields["entries"] = shown(message.get_entries());
    }
    if message.get_reject() {
        fields["reject"] = true.into();
    }
    fields["wire"] = wire.into();
    fields
}

pub fn decode(fields: &JsonValue) -> Option<Message> {
    let wire = fields["wire"].as_str()?;
    let byte_at = |at| u8::from_str_radix(wire.get(at..at + 2)?, 16).ok();
    let bytes: Option<Vec<u8>> = (0..wire.len()).step_by(2).map(byte_at).collect();
    let mut message = Message::new();
    message.merge_from_bytes(&bytes?).ok()?;
    Some(message)
}

pub fn shown(entries: &[Entry]) -> JsonValue {
    let one = |entry: &Entry| {
        let is_write = entry.get_entry_type() == EntryType::EntryNormal;
        object! { term: entry.get_term(), value: number_in(entry.get_data()).filter(|_| is_write) }
    };
    JsonValue::Array(entries.iter().map(one).collect())
}

/// The number in a proposal or in the context of a read. The library's own entries have none.
pub fn number_in(bytes: &[u8]) -> Option<u64> {
    bytes.try_into().ok().map(u64::from_be_bytes)
}
