import { once } from 'node:events'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { WebSocket } from 'ws'
import { openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import type { TestBrowser } from '../steward.ts'

let world: RunWorld
let address: string
beforeAll(async () => {
  // At real speed, because PVE offers a console for only ten seconds.
  world = await openWorld('home-lab', 1)
  address = await world.steward.app.listen({ port: 0, host: '127.0.0.1' })
})
afterAll(() => world.end())

const params = { cluster: 'cluster' }
const running = async () =>
  (await world.root.call('listGuests', { params })).rows.filter(({ state }) => state === 'running')

const socketUrl = (id: string) => `${address.replace('http', 'ws')}/api/clusters/cluster/consoles/${id}`

type Ending = { code: number; heard: string }
/** Connects as a browser does, waits for the console's greeting, and disconnects. */
function connect(id: string, browser: TestBrowser, headers: Record<string, string> = {}): Promise<Ending> {
  const socket = new WebSocket(socketUrl(id), 'binary', { headers: { cookie: browser.cookie(), ...headers } })
  return new Promise((done) => {
    let heard = ''
    socket.on('message', (data: Buffer) => {
      heard += data.toString('latin1')
      socket.close()
    })
    socket.on('unexpected-response', (_request, response) => done({ code: response.statusCode ?? 0, heard }))
    socket.on('error', () => undefined)
    socket.on('close', (code) => done({ code, heard }))
  })
}

test('the consoles of a VM, a container and a node answer, on any node', async () => {
  const guests = await running()
  const bodies = [
    ...new Map(guests.map(({ kind, node, vmid }) => [`${kind} ${node}`, { vmid }])).values(),
    { node: guests[0]?.node ?? '' },
  ]
  expect(bodies.length).toBeGreaterThan(3)
  for (const body of bodies) {
    const { console: id, password } = await world.root.call('openConsole', { params, body })
    expect(password).toHaveLength(8)
    expect(await connect(id, world.root), JSON.stringify(body)).toMatchObject({ heard: 'RFB 003.008\n' })
  }
})

test('a console opens once, for the user who requested it, and not for foreign pages', async () => {
  const [guest] = await running()
  const body = { vmid: guest?.vmid ?? 0 }
  const open = async () => (await world.root.call('openConsole', { params, body })).console
  const other = world.steward.browser()
  await other.signIn('cluster')
  expect(await connect(await open(), other)).toEqual({ code: 1008, heard: '' })
  const used = await open()
  expect((await connect(used, world.root)).heard).not.toBe('')
  expect(await connect(used, world.root)).toEqual({ code: 1008, heard: '' })
  expect((await connect(await open(), world.root, { origin: 'https://evil.example' })).code).toBe(403)
  expect((await connect(await open(), world.steward.browser())).code).toBe(401)
})

/** Types a command into a text console, then `exit`, and returns all output. */
async function runInTerminal(body: { vmid?: number; node?: string }, command: string): Promise<string> {
  const { console: id, password } = await world.root.call('openConsole', { params, body: { ...body, mode: 'text' } })
  expect(password).toBe('')
  const socket = new WebSocket(socketUrl(id), { headers: { cookie: world.root.cookie() } })
  const input = `${command}\rexit\r`
  const chunks: Buffer[] = []
  socket.on('message', (data: Buffer) => chunks.push(data))
  socket.once('message', () => socket.send(`21:132:43:0:${Buffer.byteLength(input)}:${input}`))
  await once(socket, 'close')
  return Buffer.concat(chunks).toString()
}

test('text consoles of containers and nodes take input and a size, after Steward has sent the ticket', async () => {
  const container = (await running()).find(({ kind }) => kind === 'lxc')
  expect(await runInTerminal({ vmid: container?.vmid ?? 0 }, 'echo 你好')).toMatch(/^OK.*\r\n你好\r\n/s)
  expect(await runInTerminal({ node: container?.node ?? '' }, 'stty size')).toContain('\r\n43 132\r\n')
})

test('the text console of a VM without a serial port prints the reason', async () => {
  expect(await runInTerminal({ vmid: 105 }, '')).toBe('OKunable to find a serial interface\r\n')
})

test('PVE decides who may open a console', async () => {
  const auditor = world.steward.browser()
  await auditor.signIn('cluster', 'auditor@pve')
  const [guest] = await running()
  for (const subject of [{ vmid: guest?.vmid ?? 0 }, { node: guest?.node ?? '' }])
    for (const mode of ['screen', 'text'] as const)
      expect((await auditor.refusal('openConsole', { params, body: { ...subject, mode } })).code).toBe('pve-refused')
})

test('signing out closes an open console', async () => {
  const browser = world.steward.browser()
  await browser.signIn('cluster')
  const { console: id } = await browser.call('openConsole', { params, body: { node: 'alder', mode: 'text' } })
  const socket = new WebSocket(socketUrl(id), { headers: { cookie: browser.cookie() } })
  await once(socket, 'message')
  const closed = once(socket, 'close')
  await browser.call('signOut')
  // A console that is still open ends by this command, with another code.
  socket.send('0:5:exit\r')
  expect((await closed)[0]).toBe(1001)
})
