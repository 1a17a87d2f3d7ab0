import { createServer } from 'node:net'
import { createInterface } from 'node:readline'
import type { Ups } from '../world/ups.ts'
import { listen } from './ports.ts'

function answerTo(request: string, ups: Ups): string[] {
  if (request === 'LIST UPS') return ['BEGIN LIST UPS', 'UPS ups "Simulated UPS"', 'END LIST UPS']
  if (request !== 'LIST VAR ups') return [request.startsWith('LIST VAR ') ? 'ERR UNKNOWN-UPS' : 'ERR UNKNOWN-COMMAND']
  const lines = Object.entries(ups.values()).map(([name, value]) => `VAR ups ${name} "${value}"`)
  return ['BEGIN LIST VAR ups', ...lines, 'END LIST VAR ups']
}

/** A NUT server with one UPS, which can only be read. Returns its port. */
export function openNutPort(ups: () => Ups): Promise<number> {
  const server = createServer((socket) => {
    socket.on('error', () => {})
    createInterface(socket)
      .on('line', (request) => socket.write(`${answerTo(request, ups()).join('\n')}\n`))
      .on('error', () => {})
  })
  return listen(server.unref(), 0)
}
