/** `crt` for most systems, `mobileconfig` for Apple's. */
export const rootFiles = ['crt', 'pem', 'mobileconfig'] as const
export type RootFile = (typeof rootFiles)[number]
export const rootFileTypes = {
  crt: 'application/x-x509-ca-cert',
  pem: 'application/x-pem-file',
  mobileconfig: 'application/x-apple-aspen-config',
} as const satisfies Record<RootFile, string>
export const rootFilePath = (kind: RootFile) => `/api/certificate/steward-root.${kind}`
