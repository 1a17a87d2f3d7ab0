import ssh2 from 'ssh2'

/** Generates an SSH key pair, and retries if ssh2 1.17 creates one that it cannot read itself. */
export function generateSshKeyPair(): { readonly private: string; readonly public: string } {
  for (;;) {
    const pair = ssh2.utils.generateKeyPairSync('ed25519')
    if (!(ssh2.utils.parseKey(pair.private) instanceof Error)) return pair
  }
}
