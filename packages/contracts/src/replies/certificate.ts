import { z } from 'zod'

export const RootCertificate = z.object({
  name: z.string().describe('The name that devices show in their list of certificate authorities.'),
  command: z.string().describe('A shell command that makes a PVE node trust this certificate.'),
  fingerprint: z.string().describe('SHA-256.'),
  endsAt: z.number(),
})
export type RootCertificate = z.infer<typeof RootCertificate>

export const OwnCertificate = z
  .object({
    source: z
      .enum(['own', 'given', 'none'])
      .describe('`given`: files supplied by an administrator. `none`: this server does not terminate TLS itself.'),
    earlier: z
      .boolean()
      .exactOptional()
      .describe(
        'The certificate was created by a release that had no certificate authority. It stays in use until it ' +
          'expires or is replaced, because clients may have pinned it.',
      ),
    endsAt: z.number().nullable().describe('Unix seconds.'),
    isForHere: z.boolean().describe('Whether the certificate is valid for the host name of this request.'),
    root: RootCertificate.nullable().describe("The root certificate of Steward's own certificate authority."),
  })
  .describe("The TLS certificate of Steward's own server, and what a device needs to trust it.")
export type OwnCertificate = z.infer<typeof OwnCertificate>
