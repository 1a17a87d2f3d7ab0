import { createApi, createTransport, signIn } from '@steward/pve-client'
import { startSimulator, type Simulator } from '@steward/testing/start-simulator'

/** Runs a benchmark against a simulated world, and always stops the simulator afterwards. */
export async function withSimulator<T>(
  scenario: string,
  work: (simulator: Simulator) => Promise<T>,
  args: readonly string[] = [],
): Promise<T> {
  const simulator = await startSimulator(['--scenario', scenario, ...args])
  try {
    return await work(simulator)
  } finally {
    await simulator.stop()
  }
}

/** The text of `/cluster/resources` as PVE sends it. */
export async function fetchResourcesJson(simulator: Simulator): Promise<string> {
  const transport = createTransport({ endpoints: simulator.nodes.slice(0, 1) })
  try {
    const reply = await createApi(transport, { kind: 'token', token: simulator.readingToken }).callRaw({
      method: 'GET',
      path: '/cluster/resources',
    })
    return JSON.stringify({ data: reply.data })
  } finally {
    await transport.close()
  }
}

export async function signInAsRoot(simulator: Simulator) {
  const transport = createTransport({ endpoints: simulator.nodes })
  const ticket = await signIn(transport, { username: 'root', realm: 'pam', password: 'steward-demo' })
  if (ticket.kind !== 'ticket') throw new Error('root has a second factor')
  return { api: createApi(transport, ticket.auth), transport }
}
