import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startSteward } from '../../testing/steward.ts'
import { issueServerCertificate, createRootCertificate } from './authority.ts'
import { nameConstraintsFor } from './names.ts'
import { openOwnCertificate, serve, connectTrustingRoot } from './testing/helpers.ts'

test('a stolen root key cannot sign for names outside the home network', async () => {
  const stolen = await createRootCertificate('nas', nameConstraintsFor(['nas', 'steward.example.org']), Date.now())
  const names = ['bank.example', 'example.org', 'steward.example.org', 'nas.local']
  const answers = await Promise.all(
    names.map(async (name) => {
      const server = await serve(await issueServerCertificate(stolen, [name], Date.now()))
      const answer = await connectTrustingRoot(server, stolen.cert, name)
      server.close()
      return /^[0-9A-F:]+$/.test(answer) ? 'accepted' : answer
    }),
  )
  expect(answers).toEqual(['permitted subtree violation', 'permitted subtree violation', 'accepted', 'accepted'])
})

test("only the owner can read the certificate's files", async () => {
  const { dataDir } = await openOwnCertificate()
  const modes = readdirSync(dataDir).map((name) => (statSync(join(dataDir, name)).mode & 0o777).toString(8))
  expect(modes).toEqual(['600', '600'])
})

test('users without a session can neither add a name to the certificate nor replace the root', async () => {
  const steward = await startSteward({ STEWARD_TLS: 'own' })
  try {
    const headers = { host: '192.168.99.1:8088', 'x-steward': '1' }
    const read = await steward.app.inject({ url: '/api/certificate', headers })
    expect(read.json()).toMatchObject({ source: 'own', isForHere: false })
    expect(read.body).not.toContain('PRIVATE')
    const replaced = await steward.app.inject({ method: 'POST', url: '/api/certificate', headers })
    expect(replaced.statusCode).toBe(401)
    for (const kind of ['crt', 'pem', 'mobileconfig'])
      expect((await steward.app.inject(`/api/certificate/steward-root.${kind}`)).body).not.toContain('PRIVATE')
  } finally {
    await steward.end()
  }
})
