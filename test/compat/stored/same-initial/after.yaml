# Invariant FewWrites is violated after 3 steps (after.ts:16)
# From: npx dscheck after.ts --one-model
spec: ././after.ts
steps:
  - Write(b1, b1)
  - Write(b1, b1)
  - Write(b1, b1)
expect: violated:FewWrites
# dscheck may replace this file until you edit it. Checksum: 5684d5943c38895b
