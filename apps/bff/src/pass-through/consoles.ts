import { randomBytes } from 'node:crypto'
import type { ConsoleReply } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import type { WebSocket } from 'ws'
import { AppError } from '../app-error.ts'
import type { Clock } from '../clock.ts'

/** PVE waits this long for a connection. */
const offeredMs = 10_000
const perSession = 8
/** Browsers request each picture, so one with this much unread data no longer reads. */
const unsentBytes = 32 * 1024 * 1024

export type ConsoleSubject = { node: string } & ({ kind: 'qemu' | 'lxc'; vmid: number } | { kind: 'node' })
type Asked = { api: PveApi; session: string; subject: ConsoleSubject }

export type Consoles = {
  open(asked: Asked): Promise<ConsoleReply>
  /** Connects the browser to a console that was opened, and forwards the data of both sides. */
  connect(id: string, session: string, browser: WebSocket): void
  endSession(session: string): void
  endAll(): void
}

type Offered = {
  api: PveApi
  session: string
  via: string
  path: string
  port: number
  ticket: string
  untilMs: number
}

/** Screens of guests and shells of nodes, opened with the person's own ticket. Steward does not read their content. */
export function createConsoles(clock: Clock): Consoles {
  const offered = new Map<string, Offered>()
  /** Functions that close both sides, by session. */
  const shown = new Map<string, Set<() => void>>()

  const close = (session: string) => {
    for (const end of shown.get(session) ?? []) end()
    shown.delete(session)
  }

  return {
    async open({ api, session, subject }) {
      for (const [id, { untilMs }] of offered) if (untilMs < clock.monotonic()) offered.delete(id)
      const waiting = [...offered.values()].filter((one) => one.session === session)
      if ((shown.get(session)?.size ?? 0) + waiting.length >= perSession)
        throw new AppError('too-many-requests', `At most ${perSession} consoles can be open at a time. Close one.`)
      const { node } = subject
      const reply = await ask(api, subject)
      const { port, ticket, password = ticket } = reply.data
      const path = subject.kind === 'node' ? `/nodes/${node}` : `/nodes/${node}/${subject.kind}/${subject.vmid}`
      const id = randomBytes(18).toString('hex')
      // The port is open on the node that answered, not on the guest's node.
      offered.set(id, { api, session, via: reply.via, path, port, ticket, untilMs: clock.monotonic() + offeredMs })
      return { console: id, password }
    },
    connect(id, session, browser) {
      const one = offered.get(id)
      offered.delete(id)
      if (one?.session !== session) return browser.close(1008, 'there is no such console')
      const all = shown.get(session) ?? new Set()
      // Several may have been opened at the same moment.
      if (all.size >= perSession) return browser.close(1013, 'too many consoles')
      const { api, via, path, port, ticket } = one
      const pve = api.socket(via, `${path}/vncwebsocket`, { port: String(port), vncticket: ticket })
      const end = () => {
        pve.close()
        browser.close(1001, 'the session has ended')
      }
      shown.set(session, all.add(end))
      pve.binaryType = 'arraybuffer'
      pve.addEventListener('message', ({ data }: { data: unknown }) => {
        if (browser.bufferedAmount > unsentBytes) return browser.terminate()
        if (data instanceof ArrayBuffer) browser.send(Buffer.from(data))
      })
      pve.addEventListener('error', () => browser.close(1011, 'PVE has refused the console'))
      pve.addEventListener('close', () => browser.close(1000))
      browser.on('message', (data) => {
        if (pve.bufferedAmount > unsentBytes) return browser.terminate()
        if (pve.readyState === pve.OPEN && Buffer.isBuffer(data)) pve.send(data)
      })
      browser.on('close', () => {
        all.delete(end)
        pve.close()
      })
    },
    endSession: close,
    endAll() {
      for (const session of shown.keys()) close(session)
    },
  }
}

function ask(api: PveApi, subject: ConsoleSubject) {
  const { node } = subject
  if (subject.kind === 'node') return api.call('nodeShell', { node, websocket: true })
  const { kind, vmid } = subject
  return api.call(kind === 'qemu' ? 'qemuConsole' : 'lxcConsole', { node, vmid, websocket: true })
}
