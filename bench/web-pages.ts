import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { setTimeout as wait } from 'node:timers/promises'
import { textPropertiesOf, type CollectionReply, type GuestRow, type RunPlan } from '@steward/contracts'
import { openScheduleClient } from './schedules.ts'
import type { RunningSteward } from './steward-process.ts'

/** `failAfterNextCheck` resolves with the VMID whose page answers 502 from that moment on. */
export type ServedPages = { failAfterNextCheck(): Promise<string>; close(): void }

const isLocked = ({ checks }: RunPlan): boolean => checks.some(({ id, level }) => id === 'lock' && level === 'block')

/** Gives ten running guests a confirmed and approved web page, served by this process. */
export async function serveTenWebPages(steward: RunningSteward): Promise<ServedPages> {
  let failing: string | undefined
  const server = createServer(({ url }, response) => response.writeHead(url === failing ? 502 : 200).end())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = textPropertiesOf(server.address())
  const { ask } = await openScheduleClient(steward)
  const readGuests = async () => (await ask<CollectionReply<GuestRow>>('/guests')).rows
  const guests = (await readGuests()).filter(({ state, lock }) => state === 'running' && lock === null).slice(0, 10)
  if (guests.length < 10) throw new Error('fewer than ten guests are running')
  for (const { vmid } of guests) {
    const url = `http://127.0.0.1:${port}/${vmid}`
    const request = { runbook: 'guest-web-page', input: { vmid, url } }
    let plan = await ask<RunPlan>('/runs/plan', request)
    // The scenario's first backup begins after 20 s, and locks some of these guests.
    for (let waited = 0; waited < 300 && isLocked(plan); waited += 1) {
      await wait(1000)
      plan = await ask<RunPlan>('/runs/plan', request)
    }
    const { hash, blocked, checks } = plan
    if (blocked) throw new Error(`the plan for ${vmid} is blocked: ${JSON.stringify(checks)}`)
    await ask('/runs', { ...request, hash, key: randomUUID() })
    for (let tries = 0; tries < 120 && !(await readGuests()).some(({ webPage }) => webPage === url); tries += 1)
      await wait(500)
    await ask(`/guests/${vmid}/web-page/approve`, { url })
  }
  return {
    async failAfterNextCheck() {
      const [request] = await once(server, 'request')
      failing = String(request.url)
      return failing.slice(1)
    },
    close: () => void server.close(),
  }
}
