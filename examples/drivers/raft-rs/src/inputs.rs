//! The inputs. The driver never calls `tick`: each timer is an input, which does what `tick` does when it expires.

use crate::message::decode;
use crate::node::{Node, Options};
use json::{object, JsonValue};
use raft::eraftpb::{ConfChange, ConfChangeType, Message, MessageType};
use raft::{Config, Error};

pub fn hello(options: Options) -> JsonValue {
    let mut timers = object! { transferTimeout: "leader" };
    if options.check_quorum {
        timers["checkQuorum"] = "leader".into();
        timers["forgetLeader"] = "follower".into();
    }
    let mut inputs = vec!["timeout", "heartbeat", "propose", "read", "restart", "crashAfter", "disconnect"];
    inputs.extend(["snapshot", "add", "addLearner", "remove", "transfer"]);
    inputs.extend(timers.entries().map(|(name, _)| name));
    // Each manifest gives the driver the version number of the library that it pins.
    let library = concat!("raft-rs ", env!("CARGO_PKG_VERSION"));
    let first = crate::store::START_INDEX + 1;
    object! { protocol: 1, library: library, inputs: inputs, timers: timers, members: true, firstIndex: first }
}

pub fn input(node: &mut Node, name: &str, argument: Option<u64>) -> Result<(), String> {
    let number = || argument.ok_or_else(|| format!("the argument of {name} must be a number"));
    match name {
        "timeout" if node.raw.raft.promotable() => allow_refusal(node.raw.campaign())?,
        // Only a voter has an election timer.
        "timeout" | "forgetLeader" => node.raw.raft.election_elapsed = Config::default().election_tick,
        "heartbeat" => node.raw.ping(),
        "transferTimeout" => node.raw.raft.abort_leader_transfer(),
        "checkQuorum" => check_quorum(node)?,
        "propose" => allow_refusal(node.raw.propose(vec![], number()?.to_be_bytes().to_vec()))?,
        "read" => node.raw.read_index(number()?.to_be_bytes().to_vec()),
        "snapshot" => {
            node.raw.mut_store().compact();
            node.sync();
        }
        "add" => change_members(node, ConfChangeType::AddNode, number()?)?,
        "addLearner" => change_members(node, ConfChangeType::AddLearnerNode, number()?)?,
        "remove" => change_members(node, ConfChangeType::RemoveNode, number()?)?,
        "transfer" => node.raw.transfer_leader(number()?),
        "disconnect" => node.raw.report_unreachable(number()?),
        "restart" => node.restart(),
        "crashAfter" => node.writes_left = Some(number()?),
        _ => return Err(format!("unknown input {name}")),
    }
    Ok(())
}

pub fn deliver(node: &mut Node, message: &JsonValue) -> Result<(), String> {
    allow_refusal(node.raw.step(decode(message).ok_or("the message has no valid wire")?))
}

fn check_quorum(node: &mut Node) -> Result<(), String> {
    let mut message = Message::new();
    message.set_msg_type(MessageType::MsgCheckQuorum);
    allow_refusal(node.raw.raft.step(message))
}

fn change_members(node: &mut Node, kind: ConfChangeType, peer: u64) -> Result<(), String> {
    let mut change = ConfChange::new();
    change.set_change_type(kind);
    change.set_node_id(peer);
    allow_refusal(node.raw.propose_conf_change(vec![], change))
}

/// The library may drop a proposal, and ignores a response from a node that is not a member.
fn allow_refusal(result: raft::Result<()>) -> Result<(), String> {
    match result {
        Ok(()) | Err(Error::ProposalDropped | Error::StepPeerNotFound) => Ok(()),
        Err(error) => Err(error.to_string()),
    }
}
