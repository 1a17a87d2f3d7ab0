import { readFileSync } from 'node:fs'
import { request as overHttp, type ClientRequest } from 'node:http'
import { request as overTls } from 'node:https'
import { Readable } from 'node:stream'
import type { Upload } from '@steward/contracts'
import { createTransport, signIn } from '@steward/pve-client'
import type { Simulator } from '@steward/testing/start-simulator'
import { resultWithMinimum, resultWithMaximum, median, type Benchmark } from '../result.ts'
import { startSteward, type RunningSteward } from '../steward-process.ts'
import { withSimulator } from '../world.ts'

/** `STEWARD_BENCH_UPLOAD_MIB` makes the file smaller on a busy machine. */
const mib = Number(process.env['STEWARD_BENCH_UPLOAD_MIB'] ?? 4096)
const piece = Buffer.alloc(1024 * 1024, 'steward ')
const size = mib * piece.length
const rounds = 3
const place = { node: 'ash', storage: 'local', content: 'iso' }

/** Compares uploading a file through Steward with posting it directly to the simulator. */
export const uploadBenchmark: Benchmark = {
  figures: ['upload.throughput-ratio', 'upload.memory-mib'],
  run: () =>
    withSimulator('healthy', async (simulator) => {
      const steward = await startSteward(simulator)
      const cookie = await steward.cookie()
      const straight: number[] = []
      const through: number[] = []
      const before = residentMib(steward.pid)
      let peak = before
      const look = setInterval(() => (peak = Math.max(peak, residentMib(steward.pid))), 50)
      for (let round = 0; round < rounds; round += 1) {
        straight.push(await toSimulator(simulator, `straight-${round}.iso`))
        through.push(await throughSteward(steward, cookie, `through-${round}.iso`))
      }
      clearInterval(look)
      await steward.stop()
      return [
        resultWithMinimum('upload.throughput-ratio', median(straight) / median(through), 0.5),
        resultWithMaximum('upload.memory-mib', peak - before, 64, 'MiB'),
      ]
    }),
}

const residentMib = (pid: number): number =>
  Number(/VmRSS:\s+(\d+) kB/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) / 1024

function* bytes(before: Buffer = Buffer.alloc(0), after: Buffer = Buffer.alloc(0)) {
  yield before
  for (let at = 0; at < mib; at += 1) yield piece
  yield after
}

/** Sends the body, and returns the milliseconds until the response. */
function sent(call: ClientRequest, body: Iterable<Buffer>): Promise<number> {
  const begin = performance.now()
  return new Promise((done, fail) => {
    call.on('error', fail)
    call.on('response', (response) => {
      response.resume()
      response.on('end', () =>
        response.statusCode === 200
          ? done(performance.now() - begin)
          : fail(new Error(`${response.statusCode} ${response.statusMessage}`)),
      )
    })
    Readable.from(body, { highWaterMark: 1 }).pipe(call)
  })
}

async function toSimulator(simulator: Simulator, name: string): Promise<number> {
  const transport = createTransport({ endpoints: simulator.nodes })
  const ticket = await signIn(transport, { username: 'root', realm: 'pam', password: 'steward-demo' })
  await transport.close()
  if (ticket.kind !== 'ticket') throw new Error('root has a second factor')
  const [first] = simulator.nodes
  const part = (message: string) => `--bench\r\nContent-Disposition: form-data; ${message}\r\n\r\n`
  const before = Buffer.from(`${part('name="content"')}iso\r\n${part(`name="filename"; filename="${name}"`)}`)
  const after = Buffer.from('\r\n--bench--\r\n')
  const call = overTls({
    host: first?.host,
    port: first?.port,
    rejectUnauthorized: false,
    method: 'POST',
    path: `/api2/json/nodes/${place.node}/storage/${place.storage}/upload`,
    headers: {
      cookie: `PVEAuthCookie=${encodeURIComponent(ticket.auth.ticket)}`,
      csrfpreventiontoken: ticket.auth.csrf,
      'content-type': 'multipart/form-data; boundary=bench',
      'content-length': before.length + size + after.length,
    },
  })
  return sent(call, bytes(before, after))
}

async function throughSteward({ url }: RunningSteward, cookie: string, name: string): Promise<number> {
  const headers = { cookie, 'x-steward': '1' }
  const path = `${url}/api/clusters/cluster/uploads`
  const announced = await fetch(path, {
    method: 'POST',
    headers: { ...headers, 'content-type': 'application/json' },
    body: JSON.stringify({ ...place, name, bytes: size }),
  })
  const text = await announced.text()
  if (!announced.ok) throw new Error(`${announced.status} ${text}`)
  const { id }: Upload = JSON.parse(text)
  const call = overHttp(`${path}/${id}`, {
    method: 'PUT',
    headers: { ...headers, 'content-type': 'application/octet-stream', 'content-length': size },
  })
  return sent(call, bytes())
}
