/// A file that contains one secret. The variable `DATABASE_URL_FILE` names the file for `DATABASE_URL`, and so on.
package enum SecretFile {
    /// Returns the content without line breaks at its end.
    ///
    /// The error does not contain the path, which may be the secret itself by mistake.
    package static func read(_ path: String) throws(InvalidValue) -> String {
        do throws(FileProblem) {
            var text = try TextFile(path: path, maxMiB: 1).text
            while text.last?.isNewline == true { text.removeLast() }
            guard !text.isEmpty else { throw FileProblem("is empty") }
            return text
        } catch {
            throw InvalidValue(error.message(for: "the file"), showsText: false)
        }
    }

    /// Returns the environment with the values of these settings instead of the names of their files.
    package static func resolve(
        _ keys: [String],
        in environment: [String: String]
    ) throws(SettingsError) -> [String: String] {
        var environment = environment
        var problems: [String] = []
        for key in keys {
            let variable = SettingsSources.variable(of: key)
            guard let path = environment.removeValue(forKey: "\(variable)_FILE"), environment[variable] == nil else {
                continue
            }
            do throws(InvalidValue) {
                environment[variable] = try read(path)
            } catch {
                problems.append("\(key): \(error.rule) (\(variable)_FILE)")
            }
        }
        guard problems.isEmpty else { throw SettingsError(problems: problems) }
        return environment
    }
}
