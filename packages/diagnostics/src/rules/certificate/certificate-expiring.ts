import { renewCertificate } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import type { Certificate } from '../../engine/rule-input.ts'
import { certificatesOf } from '../../helpers/certificates.ts'

/**
 * The days before expiry by which a certificate should have been renewed. PVE checks daily, and renews its own
 * certificates two weeks before they expire and ACME certificates a month before; since 9.3, when a third of their
 * lifetime is left (pve-manager: bin/pveupdate).
 */
const renewedBefore = ({ filename, notafter = 0, notbefore }: Certificate): number => {
  if (filename === 'pve-ssl.pem') return 13
  const days = notbefore === undefined ? Number.POSITIVE_INFINITY : (notafter - notbefore) / 86_400
  // Certificates with such a short life are meant to be renewed automatically.
  return days <= 100 ? Math.min(28, Math.max(2, days / 3 - 2)) : Number.POSITIVE_INFINITY
}

export const certificateExpiring = defineRule({
  id: 'certificate-expiring',
  area: 'certificate',
  severity: 'notice',
  causedBy: [],
  effects: { optOut: { from: 'dependents', reason: 'guests and storages do not use the certificate' } },
  needs: ['nodes', 'nodeCertificates'],
  settings: {
    ahead: { unit: 'days', home: 30, production: 30, min: 2, max: 365 },
    soon: { unit: 'days', home: 7, production: 7, min: 1, max: 90 },
  },
  fix: 'renew-certificate',
  repairs: [renewCertificate],
  check: ({ nodes, nodeCertificates }, { now, settings }) =>
    certificatesOf(nodeCertificates, nodes).flatMap(({ node, part, certificate, subject }) => {
      const { filename, notafter } = certificate
      if (notafter === undefined || notafter <= now) return []
      const days = (notafter - now) / 86_400
      if (days > Math.min(settings.ahead, renewedBefore(certificate))) return []
      return [
        {
          subject,
          severity: days <= settings.soon ? ('warning' as const) : ('notice' as const),
          params: { node: node.name, file: filename, days: Math.floor(days) },
          evidence: [
            evidenceFrom(part, `${filename} notafter`, notafter),
            evidenceFrom(part, 'issuer', certificate.issuer),
          ],
        },
      ]
    }),
})
