/**
 * Builds a root shell command that makes a PVE node, or any Debian system, trust a certificate. The certificate is
 * inlined, so nothing has to be downloaded.
 */
export function trustCommand(pem: string): string {
  const der = pem.replaceAll(/-----[A-Z ]+-----|\s/g, '')
  const file = '/usr/local/share/ca-certificates/steward.crt'
  return `echo ${der} | base64 -d | openssl x509 -inform der -out ${file} && update-ca-certificates`
}
