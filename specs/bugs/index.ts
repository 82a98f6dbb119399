/** The published bugs that `dscheck reproduce` shows, in the order in which `dscheck bugs` lists them. */
import type { PublishedBug } from "dscheck";
import bookkeeper2614 from "./bookkeeper-2614.ts";
import camunda5356 from "./camunda-5356.ts";
import camunda5360 from "./camunda-5360.ts";
import camunda6092 from "./camunda-6092.ts";
import camunda10180 from "./camunda-10180.ts";
import camunda58304 from "./camunda-58304.ts";
import cassandra12126 from "./cassandra-12126.ts";
import ccf3948 from "./ccf-3948.ts";
import ccf5325 from "./ccf-5325.ts";
import celo253 from "./celo-253.ts";
import copycat265 from "./copycat-265.ts";
import cr196 from "./cr-196.ts";
import cr320 from "./cr-320.ts";
import cr372 from "./cr-372.ts";
import cr450 from "./cr-450.ts";
import crFig8 from "./cr-fig8.ts";
import dq323 from "./dq-323.ts";
import dq324 from "./dq-324.ts";
import epaxos20 from "./epaxos-20.ts";
import et551 from "./et-551.ts";
import et558 from "./et-558.ts";
import et716 from "./et-716.ts";
import et828 from "./et-828.ts";
import et5468 from "./et-5468.ts";
import et7280 from "./et-7280.ts";
import et7331 from "./et-7331.ts";
import et8243 from "./et-8243.ts";
import et10998 from "./et-10998.ts";
import hashicorp661 from "./hashicorp-661.ts";
import hr308 from "./hr-308.ts";
import hr398 from "./hr-398.ts";
import hr483 from "./hr-483.ts";
import hr697 from "./hr-697.ts";
import hr733 from "./hr-733.ts";
import hrReplicator from "./hr-replicator.ts";
import kafka14617 from "./kafka-14617.ts";
import mallory11 from "./mallory-11.ts";
import microraft1 from "./microraft-1.ts";
import microraft2 from "./microraft-2.ts";
import microraft3 from "./microraft-3.ts";
import microraft4 from "./microraft-4.ts";
import microraft5 from "./microraft-5.ts";
import microraft6 from "./microraft-6.ts";
import mypaxos18 from "./mypaxos-18.ts";
import nats5689 from "./nats-5689.ts";
import nats5975 from "./nats-5975.ts";
import nats6951 from "./nats-6951.ts";
import nats7600 from "./nats-7600.ts";
import nats7698 from "./nats-7698.ts";
import nebula2483 from "./nebula-2483.ts";
import nuraft668 from "./nuraft-668.ts";
import or559 from "./or-559.ts";
import or753 from "./or-753.ts";
import or1749 from "./or-1749.ts";
import or1796 from "./or-1796.ts";
import or1808 from "./or-1808.ts";
import or2091 from "./or-2091.ts";
import pysyncobjChunk from "./pysyncobj-chunk.ts";
import ra637 from "./ra-637.ts";
import raftDisruption from "./raft-disruption.ts";
import raftRs128 from "./raft-rs-128.ts";
import raftRs571 from "./raft-rs-571.ts";
import ratis1912 from "./ratis-1912.ts";
import rd9688 from "./rd-9688.ts";
import rd13018 from "./rd-13018.ts";
import redislabs49 from "./redislabs-49.ts";
import rr14 from "./rr-14.ts";
import rr17 from "./rr-17.ts";
import rr52 from "./rr-52.ts";
import sc10618 from "./sc-10618.ts";
import sc29226 from "./sc-29226.ts";
import tarantool7253 from "./tarantool-7253.ts";
import tikv9239 from "./tikv-9239.ts";
import zabBroadcast from "./zab-broadcast.ts";
import zabDisk from "./zab-disk.ts";
import zabEqualEpoch from "./zab-equal-epoch.ts";
import zabHistory from "./zab-history.ts";
import zabPromises from "./zab-promises.ts";
import zabWedge from "./zab-wedge.ts";
import zk1277 from "./zk-1277.ts";
import zk1419 from "./zk-1419.ts";
import zk1675 from "./zk-1675.ts";
import zk2162 from "./zk-2162.ts";
import zk2247 from "./zk-2247.ts";
import zk2307 from "./zk-2307.ts";
import zk2354 from "./zk-2354.ts";
import zk2845 from "./zk-2845.ts";
import zk3023 from "./zk-3023.ts";
import zk3104 from "./zk-3104.ts";
import zk3642 from "./zk-3642.ts";
import zk3911 from "./zk-3911.ts";
import zk4203 from "./zk-4203.ts";
import zk4394 from "./zk-4394.ts";
import zk4643 from "./zk-4643.ts";
import zk4646 from "./zk-4646.ts";
import zk4685 from "./zk-4685.ts";
import zk4712 from "./zk-4712.ts";
import zk4785 from "./zk-4785.ts";
import zk4837 from "./zk-4837.ts";
import zk4925 from "./zk-4925.ts";
import zk5094 from "./zk-5094.ts";
import zkRepairs from "./zk-repairs.ts";

const bugs: readonly PublishedBug[] = [
  mallory11,
  cr372,
  cr450,
  dq323,
  dq324,
  cr196,
  crFig8,
  rr14,
  rr17,
  rr52,
  et716,
  et828,
  et5468,
  et8243,
  et7280,
  et7331,
  et10998,
  et551,
  et558,
  cr320,
  camunda5356,
  camunda5360,
  camunda6092,
  camunda58304,
  copycat265,
  or753,
  or1749,
  or1796,
  or1808,
  or2091,
  sc10618,
  sc29226,
  tikv9239,
  raftRs128,
  raftRs571,
  nats5689,
  nats5975,
  nats6951,
  nats7600,
  nats7698,
  hr308,
  hr398,
  hr483,
  hr697,
  hr733,
  hrReplicator,
  hashicorp661,
  redislabs49,
  camunda10180,
  or559,
  nuraft668,
  nebula2483,
  pysyncobjChunk,
  ra637,
  ccf5325,
  ccf3948,
  ratis1912,
  tarantool7253,
  raftDisruption,
  rd9688,
  rd13018,
  microraft1,
  microraft2,
  microraft3,
  microraft4,
  microraft5,
  microraft6,
  zk2845,
  zk3911,
  zk4643,
  zk4646,
  zk4685,
  zk4712,
  zk3023,
  zk4394,
  zk4785,
  zk4925,
  zk3104,
  zk3642,
  zk4837,
  zk5094,
  zk2354,
  zkRepairs,
  zk1277,
  zk1419,
  zk1675,
  zk2162,
  zk2247,
  zk2307,
  zk4203,
  zabWedge,
  zabEqualEpoch,
  zabHistory,
  zabDisk,
  zabPromises,
  zabBroadcast,
  bookkeeper2614,
  cassandra12126,
  kafka14617,
  epaxos20,
  mypaxos18,
  celo253,
];
export default bugs;
