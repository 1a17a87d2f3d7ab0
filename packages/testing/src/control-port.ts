import { Agent, request } from 'node:http'

const agent = new Agent({ keepAlive: true })

/**
 * Sends a request to a simulator's control port, and throws the response if it is an error. Tests send hundreds of
 * thousands, and `fetch` takes several times as long for each.
 */
export const askControlPort = (url: string, body?: unknown): Promise<string> =>
  new Promise((resolve, reject) => {
    request(url, { agent, method: body === undefined ? 'GET' : 'POST' }, (response) => {
      let text = ''
      response
        .setEncoding('utf8')
        .on('data', (chunk: string) => (text += chunk))
        .on('error', reject)
        .on('end', () => {
          if (response.statusCode === 200) resolve(text)
          else reject(new Error(`${new URL(url).pathname}: ${response.statusCode} ${text}`))
        })
    })
      .on('error', reject)
      .end(JSON.stringify(body))
  })
