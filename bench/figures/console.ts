import type { ConsoleReply, GuestRow } from '@steward/contracts'
import { createApi, createTransport, signIn } from '@steward/pve-client'
import type { Simulator } from '@steward/testing/start-simulator'
import { resultWithMaximum, median, type Benchmark } from '../result.ts'
import { startSteward, type RunningSteward } from '../steward-process.ts'
import { withSimulator } from '../world.ts'

const keys = 200

/** Measures the latency that Steward adds to a keystroke in a console, and the time until the first frame. */
export const consoleLatencyBenchmark: Benchmark = {
  figures: ['console.echo-ms', 'console.open-ms'],
  run: () =>
    withSimulator(
      'healthy',
      async (simulator) => {
        const steward = await startSteward(simulator)
        const straight = await openStraight(simulator)
        const begin = performance.now()
        const through = await openThrough(steward)
        const openedMs = performance.now() - begin
        const times = { straight: [] as number[], through: [] as number[] }
        for (let key = 0; key < keys; key += 1) {
          times.straight.push(await straight.type('a'))
          times.through.push(await through.type('a'))
        }
        straight.close()
        through.close()
        await steward.stop()
        return [
          resultWithMaximum('console.echo-ms', median(times.through) - median(times.straight), 10, 'ms'),
          resultWithMaximum('console.open-ms', openedMs, 1500, 'ms'),
        ]
      },
      ['--quiet'],
    ),
}

type Socket = Pick<WebSocket, 'binaryType' | 'addEventListener' | 'removeEventListener' | 'send' | 'close'>
type Screen = { type(letter: string): Promise<number>; close(): void }

/** The client's reply to each message of the server until the screen is open (RFC 6143, 7.1 to 7.3). */
const greetings = [Buffer.from('RFB 003.008\n'), Buffer.from([2]), Buffer.alloc(16), Buffer.from([1])]
const wholePicture = Buffer.from([3, 0, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff])
const whatChanges = Buffer.from([3, 1, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff])

async function openScreen(socket: Socket): Promise<Screen> {
  socket.binaryType = 'arraybuffer'
  const closed = new Promise<never>((_, fail) =>
    socket.addEventListener('close', () => fail(new Error('the console was closed')), { once: true }),
  )
  // The connection is closed on purpose at the end, so this rejection is expected.
  closed.catch(() => undefined)
  const heard = () =>
    Promise.race([closed, new Promise((done) => socket.addEventListener('message', done, { once: true }))])
  for (const greeting of greetings) {
    await heard()
    socket.send(greeting)
  }
  await heard()
  socket.send(wholePicture)
  await heard()
  return {
    async type(letter) {
      socket.send(whatChanges)
      const begin = performance.now()
      socket.send(Buffer.from([4, 1, 0, 0, 0, 0, 0, letter.charCodeAt(0)]))
      await heard()
      return performance.now() - begin
    },
    close: () => socket.close(),
  }
}

const guest = { vmid: 101 }

async function openStraight(simulator: Simulator): Promise<Screen> {
  const transport = createTransport({ endpoints: simulator.nodes })
  const ticket = await signIn(transport, { username: 'root', realm: 'pam', password: 'steward-demo' })
  if (ticket.kind !== 'ticket') throw new Error('root has a second factor')
  const api = createApi(transport, ticket.auth)
  const { data } = await api.call('clusterResources', {})
  const node = data.find(({ vmid }) => vmid === guest.vmid)?.node ?? ''
  const reply = await api.call('qemuConsole', { node, ...guest, websocket: true })
  const { port, ticket: vncticket } = reply.data
  return openScreen(
    api.socket(reply.via, `/nodes/${node}/qemu/${guest.vmid}/vncwebsocket`, { port: String(port), vncticket }),
  )
}

async function openThrough(steward: RunningSteward): Promise<Screen> {
  const headers = { cookie: await steward.cookie(), 'x-steward': '1', 'content-type': 'application/json' }
  const at = `${steward.url}/api/clusters/cluster`
  const seen = async () => {
    const rows: { rows: GuestRow[] } = JSON.parse(await (await fetch(`${at}/guests`, { headers })).text())
    return rows.rows.some(({ vmid }) => vmid === guest.vmid)
  }
  while (!(await seen())) await new Promise((done) => setTimeout(done, 50))
  const response = await fetch(`${at}/consoles`, { method: 'POST', headers, body: JSON.stringify(guest) })
  const { console: id }: ConsoleReply = JSON.parse(await response.text())
  return openScreen(
    new WebSocket(`${at.replace('http', 'ws')}/consoles/${id}`, {
      protocols: ['binary'],
      headers: { cookie: headers.cookie },
    }),
  )
}
