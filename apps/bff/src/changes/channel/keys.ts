import ssh2 from 'ssh2'

export type KeyPair = { publicKey: string; privateKey: string }

/**
 * A new ed25519 pair in OpenSSH's own format. The library writes about one in three hundred so that it cannot read it
 * itself (ssh2 1.17), so each pair is tried before it is used.
 */
export function makeKeyPair(comment: string): KeyPair {
  for (;;) {
    const pair = ssh2.utils.generateKeyPairSync('ed25519', { comment })
    if (signs(pair.private, pair.public)) return { publicKey: pair.public, privateKey: pair.private }
  }
}

/** Whether the two keys belong together: one signs, the other verifies. */
export function signs(privateKey: string, publicKey: string): boolean {
  const [own, shown] = [ssh2.utils.parseKey(privateKey), ssh2.utils.parseKey(publicKey)]
  if (own instanceof Error || shown instanceof Error) return false
  const signature: unknown = own.sign('steward')
  return Buffer.isBuffer(signature) && shown.verify('steward', signature) === true
}
