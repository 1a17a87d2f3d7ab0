import ssh2 from 'ssh2'

export const generateSshKeyPair = (): { readonly private: string; readonly public: string } =>
  ssh2.utils.generateKeyPairSync('ed25519')
