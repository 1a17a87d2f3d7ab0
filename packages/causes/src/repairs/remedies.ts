import { plan, valueOf } from './builders.ts'

export const allowJournals = plan('allow-reading-journals', 'journal-access', () => ({}))

export const turnOffOffloading = plan('turn-off-offloading', 'network-offloading-off', (context) => ({
  node: context.node,
  card: valueOf(context, 'interface'),
}))

export const useLocalTmpdir = plan('use-local-directory', 'backup-tmpdir', ({ node, vmid }) => ({
  node,
  ...(vmid !== undefined && { vmid }),
}))

export const giveOwnAddress = plan(
  'give-it-its-own-address',
  'guest-own-address',
  ({ vmid, values: { other, address } }) => ({
    vmid,
    other: Number(other),
    ...(address !== undefined && { address: String(address) }),
  }),
)

export const renewCertificate = plan('renew', 'certificate-renew', ({ node, values: { file } }) =>
  file === 'pve-ssl.pem' || file === 'pveproxy-ssl.pem' ? { node, file } : null,
)
