import type { ServerResponse } from 'node:http'

export interface Latency {
  readonly ms: number
  readonly node?: string | undefined
  readonly path?: string | undefined
}

export type InvalidResponseKind = 'half' | 'huge' | 'large' | 'not-json' | 'html' | 'slow' | 'reset'

export interface InvalidResponse {
  readonly kind: InvalidResponseKind
  readonly path: string
  readonly node?: string | undefined
  /** The response size for the kind `large`. */
  readonly megabytes?: number | undefined
}

const fits = (rule: { node?: string | undefined; path?: string | undefined }, node: string, path: string): boolean =>
  (rule.node === undefined || rule.node === node) && (rule.path === undefined || path.includes(rule.path))

/**
 * Injects delays and invalid responses that PVE would not send, to test how a client copes. They only happen on
 * request.
 */
export class FaultInjector {
  latencies: Latency[] = []
  garbage: InvalidResponse[] = []

  clear(): void {
    this.latencies = []
    this.garbage = []
  }

  latencyMs(node: string, path: string): number {
    return this.latencies.filter((rule) => fits(rule, node, path)).reduce((sum, rule) => sum + rule.ms, 0)
  }

  /** Sends an invalid response if one was requested for this call, and returns whether it did. */
  spoil(node: string, path: string, response: ServerResponse): boolean {
    const rule = this.garbage.find((fault) => fits(fault, node, path))
    if (!rule) return false
    const json = { 'Content-Type': 'application/json;charset=UTF-8' }
    if (rule.kind === 'reset') response.destroy()
    else if (rule.kind === 'html')
      response.writeHead(200, { 'Content-Type': 'text/html' }).end('<html><body>Please sign in</body></html>')
    else if (rule.kind === 'not-json') response.writeHead(200, json).end('{"data":[{"id":')
    else if (rule.kind === 'half') half(response)
    else if (rule.kind === 'huge') huge(response)
    else if (rule.kind === 'large') response.writeHead(200, json).end(large(rule.megabytes ?? 42))
    else slow(response)
    return true
  }
}

function half(response: ServerResponse): void {
  response.writeHead(200, { 'Content-Type': 'application/json', 'Content-Length': 100_000 })
  response.write('{"data":[')
  setTimeout(() => response.destroy(), 50)
}

function huge(response: ServerResponse): void {
  response.writeHead(200, { 'Content-Type': 'application/json' })
  response.write('{"data":"')
  const chunk = 'x'.repeat(1024 * 1024)
  let left = 200
  const more = (): void => {
    while (left > 0 && !response.destroyed) {
      left -= 1
      if (!response.write(chunk)) return void response.once('drain', more)
    }
    response.end('"}')
  }
  more()
}

/** Very long task logs in PVE's format, cached by size. */
const logs = new Map<number, string>()
function large(megabytes: number): string {
  const made = logs.get(megabytes)
  if (made !== undefined) return made
  const row = JSON.stringify({ n: 1, t: 'x'.repeat(80) })
  const rows = Math.floor((megabytes * 1024 * 1024) / (row.length + 1))
  const text = `{"data":[${`${row},`.repeat(rows - 1)}${row}]}`
  logs.set(megabytes, text)
  return text
}

/** Sends one byte per second, forever. */
function slow(response: ServerResponse): void {
  response.writeHead(200, { 'Content-Type': 'application/json' })
  const timer = setInterval(() => (response.destroyed ? clearInterval(timer) : response.write(' ')), 1000)
}
