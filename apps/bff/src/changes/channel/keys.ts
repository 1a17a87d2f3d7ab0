import ssh2 from 'ssh2'

export type KeyPair = { publicKey: string; privateKey: string }

/**
 * Generates an ed25519 key pair in OpenSSH format. About one in 300 pairs from ssh2 1.17 cannot be read by ssh2 itself,
 * so each pair is tested before use.
 */
export function makeKeyPair(comment: string): KeyPair {
  for (;;) {
    const pair = ssh2.utils.generateKeyPairSync('ed25519', { comment })
    if (isMatchingKeyPair(pair.private, pair.public)) return { publicKey: pair.public, privateKey: pair.private }
  }
}

/** Whether the two keys form a pair, tested by signing and verifying. */
export function isMatchingKeyPair(privateKey: string, publicKey: string): boolean {
  const [own, shown] = [ssh2.utils.parseKey(privateKey), ssh2.utils.parseKey(publicKey)]
  if (own instanceof Error || shown instanceof Error) return false
  const signature: unknown = own.sign('steward')
  return Buffer.isBuffer(signature) && shown.verify('steward', signature) === true
}
