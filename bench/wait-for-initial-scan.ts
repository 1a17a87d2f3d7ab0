import { setTimeout as wait } from 'node:timers/promises'
import type { ClusterStatus } from '@steward/contracts'
import type { RunningSteward } from './steward-process.ts'

/** Waits until the overview no longer says that it is checking, then ends the session that it used. */
export async function waitForInitialScan(steward: RunningSteward) {
  const { url } = steward
  const headers = { cookie: await steward.cookie(), 'x-steward': '1' }
  for (;;) {
    const response = await fetch(`${url}/api/clusters/cluster`, { headers })
    if (!response.ok) throw new Error(`the cluster could not be read: ${response.status} ${await response.text()}`)
    // The response has the type of `readCluster` in the contracts.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    const { judgement } = (await response.json()) as ClusterStatus
    if (judgement.complete) break
    await wait(2000)
  }
  const left = await fetch(`${url}/api/session/sign-out`, { method: 'POST', headers })
  if (!left.ok) throw new Error(`sign-out: ${left.status} ${await left.text()}`)
}
