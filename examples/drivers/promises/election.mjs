/** The library under test: a single election, in which each node votes once. It knows nothing of dscheck. */
const sleep = (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds));

export class Election {
  votedFor = null;
  isLeader = false;

  /** `askVote(voter)` calls `vote` at that node. `hasRace` turns on a seeded bug. */
  constructor({ voters, askVote, hasRace }) {
    this.voters = voters;
    this.askVote = askVote;
    this.hasRace = hasRace;
  }

  async campaign() {
    let votes = 0;
    await Promise.all(
      this.voters.map(async (voter) => {
        if (await this.askVote(voter)) votes += 1;
        if (votes > this.voters.length / 2) this.isLeader = true;
      }),
    );
  }

  async vote(candidate) {
    if (this.votedFor !== null) return false;
    // Without this line, a second request passes the test above while the first one waits.
    if (!this.hasRace) this.votedFor = candidate;
    await sleep(10); // Stands for a write to the disk.
    this.votedFor = candidate;
    return true;
  }
}
