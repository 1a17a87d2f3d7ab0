import { randomBytes } from 'node:crypto'
import type { ConsoleReply, SerialPort } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import type { WebSocket } from 'ws'
import { AppError } from '../../runtime/app-error.ts'
import type { Clock } from '../../runtime/clock.ts'

/** PVE waits this long for a connection. */
const offeredMs = 10_000
const perSession = 8
/** Without a code, pveproxy writes a warning to the node's log. */
const normalClosure = 1000
/** Browsers request each frame, so one with this much unread data has stopped reading. */
const unsentBytes = 32 * 1024 * 1024
/** pveproxy refuses frames above 128 KiB. */
const frameBytes = 16 * 1024

export type ConsoleSubject = { node: string } & ({ kind: 'qemu' | 'lxc'; vmid: number } | { kind: 'node' })
type ConsoleOwner = { session: string; cluster: string; user: string; subject: ConsoleSubject }
export type OpenConsole = ConsoleOwner & { end: () => void }
/** Follows a text console from the server's side, and can type into it. */
type Observe = (type: (text: string) => void) => { onOutput(data: Buffer): void; onClose(): void }
type RequestOptions = ConsoleOwner & {
  api: PveApi
  isText: boolean
  serial?: SerialPort | undefined
  observe?: Observe
}

export type ConsoleProxy = {
  open(request: RequestOptions): Promise<ConsoleReply>
  /** Connects the browser to a console that was opened, and forwards the data of both sides. */
  connect(id: string, session: string, browser: WebSocket): void
  /** The connected consoles, and those that wait for their browser. */
  all(): OpenConsole[]
  endSession(session: string): void
  endAll(): void
}

type Offered = ConsoleOwner & {
  api: PveApi
  via: string
  path: string
  port: number
  ticket: string
  /** The first line of a text console. Steward sends it, so the ticket never reaches the browser. */
  login: string | null
  untilMs: number
  observe: Observe | undefined
}

const ofSession = (consoles: OpenConsole[], session: string) => consoles.filter((open) => open.session === session)

/**
 * Proxies guest consoles and node shells, opened with the user's own ticket. Steward only inspects the traffic of the
 * terminal that sets up SSH access.
 */
export function createConsoleProxy(clock: Clock): ConsoleProxy {
  const offered = new Map<string, Offered>()
  const connected = new Set<OpenConsole>()
  const all = (): OpenConsole[] => [
    ...connected,
    ...[...offered].flatMap(([id, offer]) =>
      offer.untilMs < clock.monotonic() ? [] : { ...offer, end: () => void offered.delete(id) },
    ),
  ]

  return {
    async open(request) {
      const { api, session, cluster, user, subject, observe } = request
      for (const [id, { untilMs }] of offered) if (untilMs < clock.monotonic()) offered.delete(id)
      if (ofSession(all(), session).length >= perSession)
        throw new AppError('too-many-requests', `At most ${perSession} consoles can be open at a time. Close one.`, {
          reason: { key: 'too-many-consoles', params: { max: perSession } },
        })
      const { node } = subject
      const { password, ...offer } = await (request.isText ? askForText(request) : askForScreen(request))
      const path = subject.kind === 'node' ? `/nodes/${node}` : `/nodes/${node}/${subject.kind}/${subject.vmid}`
      const id = randomBytes(18).toString('hex')
      // The port is open on the node that answered, not on the guest's node.
      offered.set(id, {
        api,
        session,
        cluster,
        user,
        subject,
        observe,
        path,
        ...offer,
        untilMs: clock.monotonic() + offeredMs,
      })
      return { console: id, password }
    },
    connect(id, session, browser) {
      const offer = offered.get(id)
      offered.delete(id)
      if (offer?.session !== session) return browser.close(1008, 'there is no such console')
      // Check the limit again: several consoles may have been opened at the same moment.
      if (ofSession([...connected], session).length >= perSession) return browser.close(1013, 'too many consoles')
      const { api, via, path, port, ticket, login, cluster, user, subject } = offer
      const pve = api.socket(via, `${path}/vncwebsocket`, { port: String(port), vncticket: ticket })
      const end = () => {
        connected.delete(open)
        pve.close(normalClosure)
        browser.close(1001, 'the session has ended')
      }
      const open = { session, cluster, user, subject, end }
      connected.add(open)
      const observer = offer.observe?.((text) => {
        const input = Buffer.from(`0:${Buffer.byteLength(text)}:${text}`)
        for (let at = 0; at < input.length; at += frameBytes) pve.send(input.subarray(at, at + frameBytes))
      })
      pve.binaryType = 'arraybuffer'
      if (login !== null) pve.addEventListener('open', () => pve.send(Buffer.from(login)))
      pve.addEventListener('message', ({ data }: { data: unknown }) => {
        if (browser.bufferedAmount > unsentBytes) return browser.terminate()
        if (!(data instanceof ArrayBuffer)) return
        observer?.onOutput(Buffer.from(data))
        browser.send(Buffer.from(data))
      })
      pve.addEventListener('error', () => browser.close(1011, 'PVE has refused the console'))
      pve.addEventListener('close', () => browser.close(1000))
      browser.on('message', (data) => {
        if (pve.bufferedAmount > unsentBytes) return browser.terminate()
        if (pve.readyState === pve.OPEN && Buffer.isBuffer(data)) pve.send(data)
      })
      browser.on('close', () => {
        observer?.onClose()
        connected.delete(open)
        pve.close(normalClosure)
      })
    },
    all,
    endSession(session) {
      for (const { end } of ofSession(all(), session)) end()
    },
    endAll() {
      for (const { end } of all()) end()
    },
  }
}

async function askForScreen({ api, subject }: RequestOptions) {
  const { node } = subject
  const { via, data } = await (subject.kind === 'node'
    ? api.call('nodeShell', { node, websocket: true })
    : api.call(subject.kind === 'qemu' ? 'qemuConsole' : 'lxcConsole', { node, vmid: subject.vmid, websocket: true }))
  return { via, port: data.port, ticket: data.ticket, login: null, password: data.password ?? data.ticket }
}

async function askForText({ api, subject, serial }: RequestOptions) {
  const { node } = subject
  const { via, data } = await (subject.kind === 'node'
    ? api.call('nodeTerminal', { node })
    : subject.kind === 'lxc'
      ? api.call('lxcTerminal', { node, vmid: subject.vmid })
      : api.call('qemuTerminal', { node, vmid: subject.vmid, serial }))
  return { via, port: data.port, ticket: data.ticket, login: `${data.user}:${data.ticket}\n`, password: '' }
}
