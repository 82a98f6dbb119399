spec: vr-blind-2.ts
parameters: { nodes: 3, maxView: 3, requests: 1 }
steps:
  - "ClientRequest(r1)"
  - "Timeout(r3)"
  - {"action":"OnStartViewChange(r3->r2)","message":{"view":1}}
  - {"action":"OnStartViewChange(r2->r3)","message":{"view":1}}
  - {"action":"OnDoViewChange(r3->r2)","message":{"view":1}}
  - {"action":"OnDoViewChange(r2->r2)","message":{"view":1}}
  - "Timeout(r3)"
  - {"action":"OnStartViewChange(r3->r1)","message":{"view":2}}
  - {"action":"OnStartViewChange(r1->r3)","message":{"view":2}}
  - {"action":"OnDoViewChange(r3->r3)","message":{"view":2}}
  - {"action":"OnDoViewChange(r1->r3)","message":{"view":2}}
  - "Timeout(r1)"
  - {"action":"OnStartViewChange(r1->r2)","message":{"view":3}}
  - {"action":"OnStartViewChange(r2->r1)","message":{"view":3}}
  - {"action":"OnDoViewChange(r1->r1)","message":{"view":3}}
  - {"action":"OnDoViewChange(r2->r1)","message":{"view":3}}
expect: violated:CommittedSurvives
