spec: zab-blind-4.ts
parameters: { nodes: 3, maxEpoch: 1, requests: 1, restart: 1 }
steps:
  - "Lead(n1)"
  - "Follow(n2, n1)"
  - "OnCEpoch(n2->n1)"
  - "OnNewEpoch(n1->n2)"
  - "OnAckE(n2->n1)"
  - "OnNewLeader(n1->n2)"
  - "OnAckLd(n2->n1)"
  - "ClientRequest(n1)"
  - "OnCommitLd(n1->n2)"
  - "OnPropose(n1->n2)"
  - "OnAck(n2->n1)"
  - "Restart(n2)"
expect: violated:DeliveredOnQuorum
