export interface MarkedVersion {
  readonly recommendationId: string;
  readonly version: number;
}

/** Says in a file from which version it was made. People keep files, so this form must stay readable. */
export function versionMark({ recommendationId, version }: MarkedVersion): string {
  return `rotunda:${recommendationId}:v${version}`;
}

export function markedVersions(text: string): MarkedVersion[] {
  return [...text.matchAll(/rotunda:([\da-f-]{36}):v([1-9]\d{0,8})/gi)].map(([, id, version]) => ({
    recommendationId: id!.toLowerCase(),
    version: Number(version),
  }));
}
