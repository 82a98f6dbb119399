spec: vr-blind-4.ts
parameters: { nodes: 5, maxView: 1, requests: 2 }
steps:
  - "ClientRequest(r1)"
  - "ClientRequest(r1)"
  - {"action":"OnPrepare(r1->r2)","message":{"op":1}}
  - "OnPrepareOk(r2->r1)"
  - {"action":"OnPrepare(r1->r3)","message":{"op":1}}
  - {"action":"OnPrepare(r1->r3)","message":{"op":2}}
  - {"action":"OnPrepareOk(r3->r1)","message":{"op":2}}
  - "Timeout(r4)"
  - {"action":"OnStartViewChange(r4->r5)","message":{"view":1}}
  - {"action":"OnStartViewChange(r4->r2)","message":{"view":1}}
  - {"action":"OnStartViewChange(r5->r2)","message":{"view":1}}
  - {"action":"OnStartViewChange(r2->r4)","message":{"view":1}}
  - {"action":"OnStartViewChange(r5->r4)","message":{"view":1}}
  - {"action":"OnStartViewChange(r2->r5)","message":{"view":1}}
  - {"action":"OnDoViewChange(r2->r2)","message":{"view":1}}
  - {"action":"OnDoViewChange(r4->r2)","message":{"view":1}}
  - {"action":"OnDoViewChange(r5->r2)","message":{"view":1}}
expect: violated:CommittedSurvives
