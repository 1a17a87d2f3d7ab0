import { checkResponse } from '../../../testing/check-response.ts'
import { callAsRoot } from '../../../testing/steward.ts'
import { cluster, pressKey, type RunWorld } from './world.ts'

/** A program that calls Steward with a new PVE API token of root@pam, which has only these roles, by path. */
export async function openScript(world: RunWorld, roles: Readonly<Record<string, string>>, name = 'script') {
  const id = `root@pam!${name}`
  const path = `/access/users/root@pam/token/${name}`
  const created = await callAsRoot(world.simulator, { method: 'POST', path, args: { privsep: 1 } })
  const secret = /[0-9a-f]{8}-[0-9a-f-]{27}/.exec(JSON.stringify(created))?.[0] ?? ''
  for (const [on, role] of Object.entries(roles))
    await callAsRoot(world.simulator, {
      method: 'PUT',
      path: '/access/acl',
      args: { path: on, tokens: id, roles: role },
    })

  async function call(url: string, payload?: object) {
    const response = await world.steward.app.inject({
      method: payload ? 'POST' : 'GET',
      url: `/api/clusters/${cluster}${url}`,
      headers: { authorization: `PVEAPIToken=${id}=${secret}` },
      ...(payload && { payload }),
    })
    checkResponse(payload ? 'POST' : 'GET', `/api/clusters/${cluster}${url}`, response)
    return { status: response.statusCode, body: response.json() }
  }

  return {
    id,
    secret,
    call,
    plan: async (runbook: string, input: object) => (await call('/runs/plan', { runbook, input })).body,
    async start(runbook: string, input: object, more: object = {}) {
      const { hash } = (await call('/runs/plan', { runbook, input })).body
      return call('/runs', { runbook, input, hash, key: pressKey(), ...more })
    },
    revoke: () => callAsRoot(world.simulator, { method: 'DELETE', path, args: {} }),
  }
}
