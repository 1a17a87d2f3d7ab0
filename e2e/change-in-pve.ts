import { request } from '@playwright/test'
import type { Simulator } from '@steward/testing/start-simulator'

type Change = { method: 'POST' | 'PUT'; path: string; args: Record<string, string> }

/** Changes the simulated PVE as an administrator would, without Steward. */
export async function changeDirectlyInPve({ nodes: [node] }: Simulator, { method, path, args }: Change): Promise<void> {
  const api = `https://${node?.host}:${node?.port}/api2/json`
  const pve = await request.newContext({ ignoreHTTPSErrors: true })
  const send = async (address: string, options: Parameters<typeof pve.fetch>[1]) => {
    const answer = await pve.fetch(`${api}${address}`, options)
    if (!answer.ok()) throw new Error(`${address}: ${answer.status()} ${await answer.text()}`)
    return answer
  }
  const form = { username: 'root@pam', password: 'steward-demo' }
  const signedIn: { data: { ticket: string; CSRFPreventionToken: string } } = await (
    await send('/access/ticket', { method: 'POST', form })
  ).json()
  const { ticket, CSRFPreventionToken } = signedIn.data
  await send(path, {
    method,
    form: args,
    headers: { cookie: `PVEAuthCookie=${encodeURIComponent(ticket)}`, CSRFPreventionToken },
  })
  await pve.dispose()
}
