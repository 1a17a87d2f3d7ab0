import { request, type IncomingMessage } from 'node:http'
import { json } from 'node:stream/consumers'

/**
 * A program in a simulated node's shell, which asks the world for its output. A file with its name in the node's folder
 * starts it, with the control port, the node and its name before its own arguments.
 */
const [control = '', node, program, ...words] = process.argv.slice(2)
// It is started for each command, and loading `fetch` would take longer than everything else.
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
  typeof ran === 'object' && ran !== null && name in ran ? Object(ran)[name] : ''
process.stdout.write(String(field('output')))
process.exitCode = Number(field('status')) || 0
