import { X509Certificate } from 'node:crypto'
import { rootFilePath, rootFiles, rootFileTypes } from '@steward/contracts'
import type { FastifyInstance } from 'fastify'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { AppError } from '../../runtime/app-error.ts'
import { mobileConfig } from '../certificate/mobile-config.ts'
import type { ServerCertificate } from '../certificate/service.ts'
import { trustCommand } from '../certificate/trust-command.ts'
import type { RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'

type Deps = { requestAuth: RequestAuth; certificate: ServerCertificate | null; auditSettings: SettingsAuditor }

const endOf = ({ validToDate }: X509Certificate) => Math.floor(validToDate.getTime() / 1000)
const rootOf = (certificate: ServerCertificate | null) => {
  const pem = certificate?.root() ?? null
  return pem === null ? null : new X509Certificate(pem)
}

export function certificateHandlers({
  requestAuth,
  certificate,
  auditSettings,
}: Deps): Pick<Handlers, 'readCertificate' | 'replaceRoot'> {
  return {
    // Needs no sign-in, because a new phone must install the root certificate first. The response contains no secret.
    async readCertificate(_args, { request }) {
      if (!certificate) return { source: 'none', endsAt: null, isForHere: false, root: null }
      // Behind NAT or in a container, the public host name is only known from requests. Only signed-in users may add
      // one.
      if (requestAuth.session(request)) await certificate.look(request.hostname)
      const root = rootOf(certificate)
      return {
        source: root ? 'own' : 'given',
        ...(certificate.isEarlier() && { earlier: true }),
        endsAt: endOf(new X509Certificate(certificate.shown().cert)),
        isForHere: certificate.isFor(request.hostname),
        root: root && {
          name: root.subject.replace(/^CN=/, ''),
          command: trustCommand(root.toString()),
          fingerprint: root.fingerprint256,
          endsAt: endOf(root),
        },
      }
    },
    async replaceRoot(_args, { request }) {
      const actor = requestAuth.requireAllSettings(request)
      if (!certificate?.root() && !certificate?.isEarlier())
        throw new AppError('not-found', 'Steward has no certificate authority of its own.')
      await certificate.replaceRoot(request.hostname)
      await auditSettings('root-certificate-replaced', actor, rootOf(certificate)?.fingerprint256 ?? '')
      return { ok: true }
    },
  }
}

/** Serves the root certificate in the file formats that operating systems can install. */
export function installRootFiles(app: FastifyInstance, certificate: ServerCertificate | null) {
  for (const kind of rootFiles)
    app.get(rootFilePath(kind), (_request, reply) => {
      const root = rootOf(certificate)
      if (!root) throw new AppError('not-found', 'Steward has no certificate authority of its own.')
      const body = { crt: root.raw, pem: root.toString(), mobileconfig: mobileConfig(root) }[kind]
      return reply
        .type(rootFileTypes[kind])
        .header('content-disposition', `attachment; filename="steward-root.${kind}"`)
        .send(body)
    })
}
