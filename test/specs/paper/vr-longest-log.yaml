# Invariant CommittedSurvives(r3, r2) is violated after 15 steps
# From: npx dscheck examples/paper/vr.ts --set maxView=3 --set bug=true --reduce
spec: ../../../examples/paper/vr.ts
parameters:
  nodes: 3
  maxView: 3
  requests: 2
  bug: true
steps:
  - ClientRequest(r1)
  - Timeout(r2)
  - OnStartViewChange(r2->r3)
  - OnStartViewChange(r3->r2)
  - OnDoViewChange(r2->r2)
  - OnDoViewChange(r3->r2)
  - OnStartView(r2->r3)
  - ClientRequest(r2)
  - OnPrepare(r2->r3)
  - OnPrepareOk(r3->r2)
  - Timeout(r3)
  - action: OnStartViewChange(r3->r1)
    message: { view: 2 }
  - OnStartViewChange(r1->r3)
  - OnDoViewChange(r3->r3)
  - OnDoViewChange(r1->r3)
expect: violated:CommittedSurvives
