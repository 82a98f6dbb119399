<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="dscheck" tests="3" failures="1" errors="0" skipped="2" time="0.000">
  <testsuite name="die-hard" tests="3" failures="1" errors="0" skipped="2" time="0.000" file="specs/classic/die-hard.ts">
    <properties>
      <property name="dscheck" value="(of dscheck)"/>
      <property name="command" value="npx dscheck specs/classic/die-hard.ts"/>
      <property name="verdict" value="violated"/>
      <property name="exitCode" value="12"/>
      <property name="distinct" value="14"/>
      <property name="depth" value="6"/>
    </properties>
    <testcase name="NoJugOverflows" classname="dscheck.die-hard" time="0.000" file="specs/classic/die-hard.ts" line="48">
      <skipped message="undecided: the search ended at the first violation; use --continue to check the remaining properties"/>
    </testcase>
    <testcase name="BigIsNot4" classname="dscheck.die-hard" time="0.000" file="specs/classic/die-hard.ts" line="53">
      <failure message="Invariant BigIsNot4 is violated after 6 steps" type="invariant">Invariant BigIsNot4 is violated after 6 steps (specs/classic/die-hard.ts:53)
  the big jug never holds 4 gallons (false on purpose: the counterexample solves the puzzle)

A shortest trace, without faults. * marks likely causes.

      0  initial state
         small  0
         big    0
      1  FillBig
         big  0 -&gt; 5
      2  BigToSmall
         small  0 -&gt; 3
         big    5 -&gt; 2
*     3  EmptySmall
         small  3 -&gt; 0
      4  BigToSmall
         small  0 -&gt; 2
         big    2 -&gt; 0
*     5  FillBig
         big  0 -&gt; 5
*     6  BigToSmall
         small  2 -&gt; 3
         big    5 -&gt; 4

BigIsNot4 read these values:
  big  4  (step 6, BigToSmall)
Read      Step 6, BigToSmall, set big to 4. BigIsNot4 read that value. Step 6 set big to 4 only
          because step 5, FillBig, set big to 5. Step 4, BigToSmall, set small to 2 only because
          step 3, EmptySmall, set small to 0.

To run this again:
npx dscheck specs/classic/die-hard.ts</failure>
    </testcase>
    <testcase name="deadlock" classname="dscheck.die-hard" time="0.000" file="specs/classic/die-hard.ts">
      <skipped message="undecided: the search ended at the first violation; use --continue to check the remaining properties"/>
    </testcase>
    <system-out>Read      Step 6, BigToSmall, set big to 4. BigIsNot4 read that value. Step 6 set big to 4 only
          because step 5, FillBig, set big to 5. Step 4, BigToSmall, set small to 2 only because
          step 3, EmptySmall, set small to 0.
States    73 generated, 14 distinct, 2 queued; depth 6
Next      To check a repair, make it in a copy, and run:
            npx dscheck diff specs/classic/die-hard.ts specs/classic/die-hard-repaired.ts --repeat w0.1.5.2.5.1.5
Command   npx dscheck specs/classic/die-hard.ts
Debug     npx dscheck replay specs/classic/die-hard.ts --inspect
Verdict   VIOLATED: invariant BigIsNot4 after 6 steps.
</system-out>
  </testsuite>
</testsuites>
