import { renewCertificate } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { certificatesOf } from '../../helpers/certificates.ts'

/** Nodes use pve-ssl.pem among themselves, even if browsers get another certificate. */
export const certificateExpired = defineRule({
  id: 'certificate-expired',
  area: 'certificate',
  severity: 'critical',
  causedBy: [],
  effects: { optOut: { from: 'dependents', reason: 'guests and storages do not use the certificate' } },
  needs: ['nodes', 'nodeCertificates'],
  fix: 'renew-certificate',
  repairs: [renewCertificate],
  learnMore: 'https://pve.proxmox.com/wiki/Certificate_Management',
  check: ({ nodes, nodeCertificates }, { now }) =>
    certificatesOf(nodeCertificates, nodes).flatMap(({ node, part, certificate, subject }) => {
      const { filename, notafter } = certificate
      if (notafter === undefined || notafter > now) return []
      return [
        {
          subject,
          severity: filename === 'pveproxy-ssl.pem' ? ('warning' as const) : ('critical' as const),
          params: { node: node.name, file: filename, days: Math.floor((now - notafter) / 86_400) },
          evidence: [
            evidenceFrom(part, `${filename} notafter`, notafter),
            evidenceFrom(part, 'issuer', certificate.issuer),
          ],
        },
      ]
    }),
})
