import ssh2 from 'ssh2'

export type KeyPair = { publicKey: string; privateKey: string }

/** Generates an ed25519 key pair in OpenSSH format. */
export function makeKeyPair(comment: string): KeyPair {
  const pair = ssh2.utils.generateKeyPairSync('ed25519', { comment })
  return { publicKey: pair.public, privateKey: pair.private }
}
