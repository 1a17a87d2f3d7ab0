import { plan, valueOf } from './builders.ts'

export const allowJournals = plan(['Allow reading journals', '允许读取系统日志'], 'journal-access', () => ({}))

export const turnOffOffloading = plan(['Turn off offloading', '关闭卸载功能'], 'network-offloading-off', (context) => ({
  node: context.node,
  card: valueOf(context, 'interface'),
}))

export const useLocalTmpdir = plan(['Use a local directory', '使用本地目录'], 'backup-tmpdir', ({ node, vmid }) => ({
  node,
  ...(vmid !== undefined && { vmid }),
}))

export const giveOwnAddress = plan(
  ['Give it its own address', '改用独立地址'],
  'guest-own-address',
  ({ vmid, values: { other, address } }) => ({
    vmid,
    other: Number(other),
    ...(address !== undefined && { address: String(address) }),
  }),
)

export const renewCertificate = plan(['Renew', '续订'], 'certificate-renew', ({ node, values: { file } }) =>
  file === 'pve-ssl.pem' || file === 'pveproxy-ssl.pem' ? { node, file } : null,
)
