import io.microraft.RaftEndpoint;

record Id(int number) implements RaftEndpoint {
  @Override
  public Object getId() {
    return number;
  }

  // The methods that a record gets by default are slow to link, and dscheck starts many processes.
  @Override
  public boolean equals(Object other) {
    return other instanceof Id id && id.number == number;
  }

  @Override
  public int hashCode() {
    return number;
  }

  @Override
  public String toString() {
    return "n" + number;
  }
}
