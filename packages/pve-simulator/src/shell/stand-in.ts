import { request, type IncomingMessage } from 'node:http'
import { json } from 'node:stream/consumers'

/**
 * Stands in for a program in a simulated node's shell, and fetches its output from the world. A wrapper in the node's
 * directory passes the control port, the node and the program's name before the program's own arguments.
 */
const [control = '', node, program, ...words] = process.argv.slice(2)
// This script starts for every command, and loading `fetch` would take longer than everything else.
const response = await new Promise<IncomingMessage>((resolve, reject) => {
  request(
    `${control}/shell`,
    { method: 'POST', headers: { 'content-type': 'application/json' }, agent: false },
    resolve,
  )
    .on('error', reject)
    .end(JSON.stringify({ node, program, words }))
})
const ran: unknown = await json(response)
const field = (name: string): unknown =>
  typeof ran === 'object' && ran !== null && name in ran ? Reflect.get(ran, name) : ''
process.stdout.write(String(field('output')))
process.exitCode = Number(field('status')) || 0
