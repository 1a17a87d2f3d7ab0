import { mkdtempSync } from 'node:fs'
import { createServer, type Server } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from 'node:tls'
import { readConfig } from '../../../config.ts'
import { testClock } from '../../../testing/steward.ts'
import type { CertificateWithKey } from '../authority.ts'
import { openCertificate, type ServerCertificate } from '../service.ts'

export async function openOwnCertificate(
  env: Record<string, string> = {},
  dataDir = mkdtempSync(join(tmpdir(), 'steward-tls-')),
) {
  const clock = testClock()
  const certificate = await openCertificate(
    readConfig({ STEWARD_DATA_DIR: dataDir, STEWARD_TLS: 'own', ...env }),
    clock,
  )
  if (!certificate) throw new Error('it speaks no TLS')
  return { certificate, clock, dataDir }
}

/** Starts a TLS server that picks up renewed certificates, as Steward does. */
export async function serve(shown: CertificateWithKey, certificate?: ServerCertificate): Promise<Server> {
  const server = createServer(shown)
  certificate?.onChange((pair) => server.setSecureContext(pair))
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
  return server
}

/** Connects as a device that trusts only this root, and returns the accepted fingerprint or the error. */
export function connectTrustingRoot(server: Server, root: string, name: string): Promise<string> {
  const address = server.address()
  const port = typeof address === 'object' && address ? address.port : 0
  const servername = /^[\d.]+$/.test(name) ? '' : name
  return new Promise((settle) => {
    const socket = connect({ host: '127.0.0.1', port, ca: root, servername }, () => {
      settle(socket.getPeerCertificate().fingerprint256)
      socket.destroy()
    })
    socket.on('error', (error) => settle(error.message))
  })
}
