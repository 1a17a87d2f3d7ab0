import type { PveApi } from '@steward/pve-client'
import type { GuestLocation } from '@steward/runbooks'

export class ConsoleFailed extends Error {}

/** A guest's console as a stream of bytes. Reading fails with `ConsoleFailed` once it has closed or a limit is reached. */
export type ConsoleStream = {
  write(data: Buffer | string): void
  read(bytes: number): Promise<Buffer>
  /** Everything that has arrived, but at least one byte. */
  readSome(): Promise<Buffer>
}

type Offer = { via: string; port: number; ticket: string }

/** The guest decides what it sends, so time and size are limited. */
const timeoutMs = 15_000

export async function useConsole<Result>(
  { api, guest, offer, maxBytes }: { api: PveApi; guest: GuestLocation; offer: Offer; maxBytes: number },
  use: (stream: ConsoleStream) => Promise<Result>,
): Promise<Result> {
  const path = `/nodes/${guest.node}/${guest.kind}/${guest.vmid}/vncwebsocket`
  const socket = api.socket(offer.via, path, { port: String(offer.port), vncticket: offer.ticket })
  socket.binaryType = 'arraybuffer'
  let chunks: Buffer[] = []
  let [buffered, total] = [0, 0]
  let failure: string | null = null
  let changed = Promise.withResolvers<void>()
  const notify = () => {
    changed.resolve()
    changed = Promise.withResolvers()
  }
  const fail = (why: string) => {
    failure ??= why
    notify()
  }
  socket.addEventListener('open', notify)
  socket.addEventListener('error', () => fail('PVE has refused the console'))
  socket.addEventListener('close', () => fail('the console was closed'))
  socket.addEventListener('message', ({ data }: { data: unknown }) => {
    const chunk = data instanceof ArrayBuffer ? Buffer.from(data) : Buffer.from(String(data))
    total += chunk.length
    if (total > maxBytes) return fail('the console has sent too much')
    chunks.push(chunk)
    buffered += chunk.length
    notify()
  })
  const timer = setTimeout(() => fail('the console did not respond in time'), timeoutMs)

  async function until(isReady: () => boolean) {
    while (!isReady()) {
      if (failure !== null) throw new ConsoleFailed(failure)
      await changed.promise
    }
  }
  async function read(bytes: number): Promise<Buffer> {
    await until(() => buffered >= bytes)
    const all = chunks.length === 1 && chunks[0] ? chunks[0] : Buffer.concat(chunks)
    chunks = [all.subarray(bytes)]
    buffered -= bytes
    return all.subarray(0, bytes)
  }

  try {
    await until(() => socket.readyState === socket.OPEN || buffered > 0)
    return await use({
      write: (data) => socket.send(Buffer.from(data)),
      read,
      readSome: () => until(() => buffered > 0).then(() => read(buffered)),
    })
  } finally {
    clearTimeout(timer)
    // Without a code, pveproxy writes a warning to the node's log.
    socket.close(1000)
  }
}
